import { writeRoute, type Route } from '../../routing/route.ts';
import { writeAddress, type ProjectorAddress } from './address.ts';

const WINDOW_NAME = 'swarmlab-projector';
/** How long an open projector has to answer. Browsers only let a page open a window shortly after a click. */
const ANSWER_MS = 600;

/** Shows a route in the projector's window until the teacher returns to the plan. Call this from a click. */
export const project = (route: Route): Promise<boolean> => sendToProjector({ show: writeRoute(route) });

/** Takes the projector's window to an address, and opens it if necessary. Resolves to false if the browser blocks that. */
export async function sendToProjector(address: ProjectorAddress): Promise<boolean> {
	// A window's name only finds it from the tab that opened it, but a channel reaches it from any tab.
	const channel = openChannel();
	const isOpen = await new Promise<boolean>((resolve) => {
		channel?.addEventListener('message', () => resolve(true));
		channel?.postMessage(address);
		setTimeout(() => resolve(false), ANSWER_MS);
	});
	channel?.close();
	return isOpen || open(writeAddress(address), WINDOW_NAME, 'popup,width=1280,height=720') !== null;
}

/** Receives what other windows send to the projector. Returns a function that stops listening. */
export function listenToTeacher(follow: (address: ProjectorAddress) => void): () => void {
	const channel = openChannel();
	channel?.addEventListener('message', ({ data }: MessageEvent<ProjectorAddress | null>) => {
		if (!data) return;
		channel.postMessage(null);
		follow(data);
	});
	return () => channel?.close();
}

function openChannel(): BroadcastChannel | undefined {
	try {
		return new BroadcastChannel(`${WINDOW_NAME} ${new URL('.', document.baseURI).pathname}`);
	} catch {
		// Firefox has no channels if cookies are blocked.
		return undefined;
	}
}
