import type { CommandContext } from '../../context.ts';
import { inBackground, type BackgroundTask } from '../../background.ts';
import type { ContainerWaitResponse } from '../../../api/wire/container.ts';
import { sleep, type Process } from '../../../sim/process.ts';

/** Waits for a container to exit. The engine sends the response headers immediately, and the body after the exit. */
export function* waitForExit(context: CommandContext, id: string, condition?: string): Process<ContainerWaitResponse> {
	const response = yield* context.engine.request('POST', `/containers/${id}/wait`, { query: { condition } });
	const { stream } = response;
	if (!stream) return response.body as ContainerWaitResponse;
	let text = '';
	try {
		for (let chunk = yield* stream.read(); chunk; chunk = yield* stream.read()) text += chunk.text;
	} finally {
		stream.close();
	}
	return JSON.parse(text) as ContainerWaitResponse;
}

/**
 * Waits for a container's exit in the background. Call this before starting the container, so that a quick exit isn't
 * missed.
 */
export function* watchExit(
	context: CommandContext,
	id: string,
	condition: string
): Process<BackgroundTask<ContainerWaitResponse>> {
	const waiting = yield* inBackground('docker wait', waitForExit(context, id, condition));
	yield* sleep(0);
	return waiting;
}
