import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { AuditLog } from '../../controlplane/audit.ts';

const line = (auditID: string, size: number) =>
  `${JSON.stringify({ auditID, requestURI: 'x'.repeat(size) })}\n`;

test.for([
  { before: line('old', 10), size: 10 },
  { before: line('old', 10), size: 200_000 },
  { before: '', size: 10 },
])(
  'An event of $size bytes that is half written when reading starts is read whole',
  async ({ before, size }) => {
    const folder = mkdtempSync(join(tmpdir(), 'convoy-audit-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const path = join(folder, 'audit.log');
    const half = line('half', size);
    writeFileSync(path, before + half.slice(0, -5));
    const log = new AuditLog(path);
    await log.startHere();
    const tail = await log.tail();
    appendFileSync(path, half.slice(-5) + line('new', 10));

    expect((await log.events()).map(({ auditID }) => auditID)).toEqual(['half', 'new']);
    expect((await tail.read()).map(({ auditID }) => auditID)).toEqual(['half', 'new']);
  },
);
