/** Entry point of a figure's frame. site/figure-frames.ts generates the HTML. */
import type { Outcome } from '../../../core/lesson/figure/figure.ts';
import { hydrateFigure } from '../../essay/hydrate-figure.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { frameUrl } from '../frame-url.ts';
import { applyOverrides } from '../overrides.ts';
import { openPorts } from '../ports.ts';
import type { Call, News } from '../protocol.ts';
import { currentHeight, setTheme, watchHeight } from './first-paint.ts';

/** Loaded lazily, because it includes the figure parser, which built-in figures don't need. */
const CUSTOM_FIGURE = new Lazy(() => import('./custom-figure.ts'));

applyOverrides(frameUrl.search);
const shown = show().then(
	(): News => ({ type: 'ready', lesson: '', steps: [], machines: [] }),
	(error: Error): News => ({ type: 'error', message: error.message })
);
const emit = openPorts(handleCall, async () => [await shown, { type: 'resize', height: currentHeight() }]);
watchHeight((height) => emit({ type: 'resize', height }));

async function show(): Promise<void> {
	const still = document.querySelector<HTMLElement>('[data-figure]');
	const onresult = ({ result, isReached = false }: Outcome): void => emit({ type: 'result', result, isReached });
	if (still) await hydrateFigure(still, { onresult });
	else
		await (
			await CUSTOM_FIGURE.request()
		).showCustomFigure(document.getElementById('own')!, onresult, (message) => emit({ type: 'error', message }));
}

function handleCall(call: Call): void {
	if (call.type !== 'setTheme') throw new Error(`swarm-lab: only labs have "${call.type}", and this is a figure`);
	setTheme(call.theme);
}
