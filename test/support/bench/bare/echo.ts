// The smallest possible stand-in for the simulation worker: it echoes its input.
postMessage('$ ');
addEventListener('message', ({ data }: MessageEvent<string>) => postMessage(data === '\r' ? '\r\n$ ' : data));
