export { crontab } from './crontab.ts';
export { less } from './less.ts';
export { killall, pgrep, pidof, pkill } from './process-finders.ts';
export { ps } from './ps.ts';
export { top, uptime } from './top.ts';
export { vi, vi as vim } from './vi.ts';
