import { processIo } from './cli/io.ts';
import { printProblem } from './cli/problemLines.ts';
import { run } from './run.ts';

const io = processIo();
// An error in a callback or a timer reaches no command.
process.once('uncaughtException', (error) => process.exit(printProblem(error, io)));

// process.exit() could cut off output that a slow reader has not received yet.
void run(process.argv.slice(2), io).then((code) => {
  process.exitCode = code;
  // By then everything is written. This only saves the time in which Node would free its memory.
  process.once('beforeExit', () => process.exit());
});
