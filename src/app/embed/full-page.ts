import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import { LAB_LINK, WORK_REQUEST, type LabWork } from '../work/saving/lab-handover.ts';
import { writeRoute } from '../routing/route.ts';
import { storage } from '../storage/storage.ts';
import { serializeRecording } from '../work/saving/serialize-recording.ts';
import type { EmbedState } from './embed-state.svelte.ts';
import { frameUrl } from './frame-url.ts';

const MIDDLE_BUTTON = 1;

/** Makes a link to the full page hand over the reader's work, if there is any. Its `href` stays without it. */
export const takesWorkAlong =
	(app: EmbedState): Attachment<HTMLAnchorElement> =>
	(link) => {
		const follow = (event: MouseEvent): void => {
			const hasWork = app.options.drill ? storage.read('drill') !== undefined : app.session?.isTouched;
			if (!hasWork || event.button > MIDDLE_BUTTON) return;
			const address = new URL(link.href);
			address.hash = writeRoute({ page: 'shared', link: LAB_LINK + encodeURIComponent(address.hash) });
			const page = open(address);
			if (!page) return;
			event.preventDefault();
			addEventListener('message', ({ source, data }) => {
				// The origin keeps the work from any other site that the tab may have gone to since.
				if (source === page && data === WORK_REQUEST)
					void workOf(app).then((work) => page.postMessage(work, frameUrl.origin));
			});
		};
		const stops = [on(link, 'click', follow), on(link, 'auxclick', follow)];
		return () => stops.forEach((stop) => stop());
	};

async function workOf({ options, session }: EmbedState): Promise<LabWork> {
	const type = 'swarm-lab:work';
	if (options.drill) return { type, stack: JSON.parse(storage.read('drill')!) as NonNullable<LabWork['stack']> };
	await session?.started();
	const state = session?.serialize();
	if (!state) return { type };
	const { branches, columns, files, notes, web } = state.desk;
	// Going through JSON also unwraps Svelte's proxies, which can't be posted.
	const desk = JSON.parse(JSON.stringify({ columns, files, notes, web })) as NonNullable<LabWork['desk']>;
	return { type, recording: serializeRecording({ recording: state.recording, branches }), desk };
}
