// Sets up a baseline page for benchmarks: a terminal of the same size as Swarmlab's, with a worker that only echoes input.
import { Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';

const terminal = new Terminal({ cols: 136, rows: 13, fontSize: 12.5, lineHeight: 1.13, cursorBlink: true });
terminal.open(document.getElementById('place')!);
const worker = new Worker(new URL('./echo.ts', import.meta.url), { type: 'module' });
worker.onmessage = ({ data }: MessageEvent<string>) => terminal.write(data);
terminal.onData((data) => worker.postMessage(data));
terminal.focus();
