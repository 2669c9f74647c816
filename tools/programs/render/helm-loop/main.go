// helm-loop runs the command line of helm once for each request, so that helm starts only once
// (docs/operation/controller.md, "Size"). Requests and replies are lines of JSON; see
// runtime/sandbox/resident.ts.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"strings"

	helm "helm.sh/helm/v4/pkg/cmd"
)

type request struct {
	Cwd  string   `json:"cwd"`
	Args []string `json:"args"`
}

type reply struct {
	Code   int    `json:"code"`
	Stdout string `json:"stdout"`
	Stderr string `json:"stderr"`
}

func main() {
	requests, replies := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var next request
		err := requests.Decode(&next)
		if errors.Is(err, io.EOF) {
			return
		}
		must(err)
		must(replies.Encode(answer(next)))
	}
}

func answer(asked request) reply {
	must(os.Chdir(asked.Cwd))
	var result reply
	result.Stdout = capture(&os.Stdout, func() {
		result.Stderr = capture(&os.Stderr, func() {
			command, err := helm.NewRootCmd(os.Stdout, asked.Args, helm.SetupLogging)
			must(err)
			command.SetArgs(asked.Args)
			if command.Execute() != nil {
				result.Code = 1
			}
		})
	})
	return result
}

// capture returns what is written to a standard stream during the work.
func capture(stream **os.File, work func()) string {
	from, to, err := os.Pipe()
	must(err)
	written := make(chan string)
	go func() {
		var text strings.Builder
		_, err := io.Copy(&text, from)
		must(errors.Join(err, from.Close()))
		written <- text.String()
	}()
	before := *stream
	*stream = to
	work()
	*stream = before
	must(to.Close())
	return <-written
}

// must ends the process. The caller then runs helm itself, which reports the cause.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
