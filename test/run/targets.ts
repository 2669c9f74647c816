import { targetsFor } from './needs.ts';

// node test/run/targets.ts [PATH...]
// Prints the targets of make that these tests need.
console.log(['install', ...targetsFor(process.argv.slice(2))].join(' '));
