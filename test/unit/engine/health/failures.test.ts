import { describe } from 'vitest';
import { condition, decides, type Parts } from './support.ts';

const said = (type: string, status: string, reason = '', message = '') =>
  condition(type, status, { reason, message });
const READY = said('Ready', 'True');
const of = (...conditions: unknown[]): Parts => ({ status: { conditions } });
const beside = (...other: Parameters<typeof said>): Parts => of(READY, said(...other));
const below = (...other: Parameters<typeof said>): Parts => ({
  status: { conditions: [READY], zones: { east: { members: [{ conditions: [said(...other)] }] } } },
});

describe('A failure beside Ready', () => {
  decides('example.com/v1', 'Widget', [
    ['a failed type', beside('BackupFailed', 'True'), 'Degraded', 'BackupFailed'],
    [
      'a failed type with a good reason',
      beside('Degraded', 'True', 'OneZoneAvailable'),
      'Degraded',
      'OneZone',
    ],
    ['a type that begins with the failure', beside('FailedToBecomeReady', 'True'), 'Degraded', 'FailedTo'],
    ['a reason that begins with it', of(said('Ready', 'True', 'ErrApplied')), 'Degraded', 'ErrApplied'],
    ['an unknown type that is True', beside('Backup', 'True', 'UploadFailed'), 'Degraded', 'UploadFailed'],
    ['a part that is invalid', beside('TLSReady', 'False', 'InvalidCertificate'), 'Degraded', 'InvalidCert'],
    ['only in the message', beside('TLSReady', 'False', '', 'failed to sign'), 'Degraded', 'failed to sign'],
    ['a check that has failed', beside('TLSReady', 'Unknown', 'ProbeFailed'), 'Unknown', 'ProbeFailed'],
    ['errors are not absent', beside('NoErrors', 'False'), 'Degraded', 'NoErrors'],
    ['inside a type', beside('DegradedModeActive', 'True'), 'Degraded', 'DegradedModeActive'],
    ['a pod that crashes', beside('PodsReady', 'False', 'CrashLoopBackOff'), 'Degraded', 'CrashLoop'],
    ['after a negation', beside('PodsReady', 'False', '', 'not ready: probe failed'), 'Degraded', 'probe'],
    ['not valid', beside('Valid', 'False'), 'Degraded', 'Valid'],
    ['not accepted', beside('Accepted', 'False'), 'Degraded', 'Accepted'],
    ['not synced', beside('Synced', 'False'), 'Progressing', 'Synced'],
    ['not applied', beside('Applied', 'False'), 'Progressing', 'Applied'],
    ['a failure deep in the status', below('Failed', 'True'), 'Degraded', 'Failed'],
    ['not synced deep in the status', below('Synced', 'False'), 'Progressing', 'Synced'],
  ]);
});

describe('A partial result', () => {
  decides('example.com/v1', 'Widget', [
    ['as a failed type', beside('PartiallyInvalid', 'True'), 'Degraded', 'PartiallyInvalid'],
    ['as a type', beside('PartiallyReady', 'True', 'OneReady'), 'Progressing', 'OneReady'],
    ['as the reason of Ready', of(said('Ready', 'True', 'PartiallyReady')), 'Progressing', 'PartiallyReady'],
    ['as the reason of an end', of(said('Complete', 'True', 'PartialSuccess')), 'Degraded', 'PartialSuccess'],
    ['of a part', beside('PodsReady', 'False', 'PartiallyAvailable'), 'Progressing', 'PartiallyAvailable'],
    ['of an unknown type', beside('Rules', 'True', 'PartiallyApplied'), 'Degraded', 'PartiallyApplied'],
    ['as a phase', { status: { phase: 'PartiallyRunning' } }, 'Progressing', 'PartiallyRunning'],
    ['deep in the status', below('Ready', 'True', 'PartiallyReady'), 'Progressing', 'PartiallyReady'],
  ]);
});

describe('What only looks like a failure', () => {
  decides('example.com/v1', 'Widget', [
    ['not partial', beside('PartiallyReady', 'False', 'PartiallyReady'), 'Healthy', ''],
    ['a failure that is over', beside('Failed', 'False', 'UploadFailed'), 'Healthy', ''],
    ['a denied failure', beside('Pressure', 'False', 'NoError'), 'Healthy', ''],
    ['a denied failure in a sentence', beside('Backup', 'False', '', 'no recent errors'), 'Healthy', ''],
    ['errors are absent', beside('NoErrors', 'True'), 'Healthy', ''],
    ['a failure that is not fatal', beside('Valid', 'Unknown', 'NonFatalFailure'), 'Healthy', ''],
    ['an optional part', beside('MonitorReady', 'False', 'CRDNotFound'), 'Healthy', ''],
    ['a setting', beside('Spread', 'True', 'FailureDomainsChosen'), 'Healthy', ''],
    ['a part that is switched off', below('Ready', 'False', 'Disabled'), 'Healthy', ''],
    ['a pod that has ended', below('Ready', 'False', 'PodCompleted'), 'Healthy', ''],
    ['a part of a suspended object', { ...below('Ready', 'False'), spec: { paused: true } }, 'Healthy', ''],
    ['a failure mode that is off', beside('DegradedModeActive', 'False'), 'Healthy', ''],
    ['the name of a part', beside('CrashCollectorReady', 'True'), 'Healthy', ''],
    ['work that is over', beside('Progressing', 'True', 'PodsRunning'), 'Healthy', ''],
    ['a detail of a part', below('MetricsReady', 'False'), 'Healthy', ''],
    [
      'other things that are called conditions',
      { status: { conditions: [READY], alerts: { disk: { conditions: ['full'] } } } },
      'Healthy',
      '',
    ],
  ]);
});
