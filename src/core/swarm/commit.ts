import { Deferred, type Process } from '../sim/process.ts';
import { StoreError, type MemoryStore, type WriteTx } from './store/store.ts';
import { SwarmError } from './swarm.ts';

/**
 * Runs a transaction and waits for it to commit. If `change` throws a SwarmError, the transaction is aborted and the
 * error is rethrown. Store errors are converted to SwarmError.
 */
export function* commit<T>(store: MemoryStore, label: string, change: (tx: WriteTx) => T): Process<T> {
	const done = new Deferred<void>();
	let result: { value: T } | undefined;
	let rejection: SwarmError | undefined;
	const attempt = (tx: WriteTx): void => {
		try {
			result = { value: change(tx) };
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			rejection = error;
			throw new StoreError('not exist', 'refused');
		}
	};
	store.update(label, attempt, (error) => (error ? done.reject(rejection ?? asSwarmError(error)) : done.resolve()));
	yield* done.wait();
	return result!.value;
}

/** Converts a store error to a gRPC error. Only missing objects get a specific code. */
function asSwarmError(error: StoreError): SwarmError {
	return new SwarmError(error.kind === 'not exist' ? 'NotFound' : 'Unknown', error.message);
}
