export { DaemonLog } from './daemon-log.ts';
export { machineProcesses } from './machine-processes.ts';
export { journalctl } from './show-journal.ts';
export { tcpdump } from './tcpdump.ts';
