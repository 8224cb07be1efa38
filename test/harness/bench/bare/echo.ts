// What a page's simulation is at the least: it sends back what is typed.
postMessage('$ ');
addEventListener('message', ({ data }: MessageEvent<string>) => postMessage(data === '\r' ? '\r\n$ ' : data));
