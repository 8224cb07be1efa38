import { callOf, forwardCall, type Source } from '../../simulation/worker-client/source.ts';

/** Wraps a source, and calls `listener` before each input that changes the cluster. `keys` is set for typing. */
export const withInputListener = (source: Source, listener: (keys?: string) => void): Source => ({
	listen: (own) => source.listen(own),
	close: () => source.close(),
	send(message) {
		if (message.type === 'input') listener(message.text);
		source.send(message);
	},
	call: callOf((name, args) => {
		if (['run', 'fault', 'browse', 'writeFile'].includes(name)) listener();
		return forwardCall(source, name, args);
	})
});
