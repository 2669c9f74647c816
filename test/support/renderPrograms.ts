// Import this in a unit test that runs helm or kustomize by their names. `make test` then leaves the test to `make test-all`.
import { delimiter } from 'node:path';
import { ensurePrograms } from '../../tools/programs/go.ts';

const folder = await ensurePrograms('render', (line) => console.log(line));
const { PATH = '' } = process.env;
if (!PATH.startsWith(folder)) process.env['PATH'] = `${folder}${delimiter}${PATH}`;
