import { currentStepId } from '../../core/lesson/step-ids.ts';
import { tick } from 'svelte';
import { RECORDINGS } from '../work/saving/lazy.ts';
import type { AppState } from '../state/app-state.svelte.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { reportActivity } from '../ui/dom/user-activity.ts';

export function exposePageApi(app: AppState, ready: Promise<void>): void {
	const session = (): Session => {
		reportActivity();
		if (!app.session) throw new Error('swarmlab: no machines are running yet');
		return app.session;
	};
	/** Like `session`, for a call that acts on the cluster. */
	const scripted = (): Session => {
		session().playback.noteScript();
		return session();
	};
	const machine = (wanted: string | undefined): string => {
		const { shape, terminals } = session();
		const machines = shape?.machines ?? [];
		if (wanted === undefined) return terminals.shown;
		if (!machines.some(({ name }) => name === wanted)) {
			throw new Error(
				`swarmlab: there's no machine called ${wanted}. Available machines: ${machines.map(({ name }) => name).join(', ')}`
			);
		}
		return wanted;
	};
	/** True if the page only opens a cluster on request: on the home page, and while it's asking who's there. */
	const isWaiting = (): boolean => app.router.route.page === 'home' || app.visit.held !== undefined;
	let opening: Promise<void> | undefined;
	/**
	 * Runs `act` once the cluster has started, first opening a lesson if the home page is showing. Scripts in other pages expect a URL without a
	 * fragment to have a running cluster.
	 * @param needsSession false if a film can answer. Otherwise, the film ends, and its cluster becomes the session.
	 */
	const inWorld = async <T>(act: () => T | Promise<T>, needsSession = true): Promise<T> => {
		await app.router.arrived();
		if (isWaiting()) {
			app.visit.isScripted = true;
			opening ??= app.router
				.follow(app.visit.held ?? { page: 'lesson', lesson: '', step: '' })
				.finally(() => (opening = undefined));
		}
		await opening;
		if (needsSession) await app.lessonNav.watch?.takeOver();
		// A recording or a restart replaces the cluster without any navigation.
		for (let last; last !== app.session;) await (last = app.session)?.started();
		return act();
	};
	/** Like `inWorld`, for actions without a result. Runs synchronously if no lesson has to be opened. */
	const runInWorld = (act: () => void): void => {
		if (isWaiting() || opening) void inWorld(act, false);
		else act();
	};
	const shown = () => app.lessonNav.watch ?? session();
	window.swarmlab = {
		ready,
		run: (command, options) => inWorld(() => scripted().run(machine(options?.node), command)),
		type: (text, options) =>
			inWorld(async () => {
				const name = machine(options?.node);
				session().terminals.show(name);
				await tick();
				scripted().terminals.screens.type(name, text);
			}),
		screen: (node) =>
			isWaiting() || opening
				? ''
				: (app.lessonNav.watch?.screen(node) ?? session().terminals.screens.text(machine(node))),
		fault: (text) =>
			inWorld(async () => {
				const { error } = await scripted().fault(text);
				if (error !== undefined) throw new Error(error);
			}),
		pause: () => runInWorld(() => shown().playback.pause()),
		play: () => runInWorld(() => shown().playback.play()),
		speed: (factor) => runInWorld(() => shown().playback.setSpeed(factor)),
		async goto(step) {
			await inWorld(() => {}, false);
			const steps = app.lessonNav.lesson?.steps ?? [];
			const index =
				typeof step === 'number' ? step - 1 : steps.findIndex(({ id }) => id === currentStepId(steps, step));
			if (app.router.route.page !== 'lesson' || !steps[index]) {
				throw new Error(`swarmlab: there's no step ${step}. Available steps: ${steps.map(({ id }) => id).join(', ')}`);
			}
			await app.lessonNav.playTo(index);
		},
		async reset() {
			await inWorld(() => {}, false);
			if (app.router.route.page === 'lesson') await app.lessonNav.playTo(0);
			else {
				const initial = session().initial?.recording;
				if (initial) await session().start((await RECORDINGS.request()).beginningOf(initial));
			}
		},
		snapshot: () => inWorld(() => app.lessonNav.watch?.snapshot() ?? session().call('snapshot'), false),
		recording: () => inWorld(() => app.lessonNav.watch?.recording() ?? session().recording(), false),
		hash: () => inWorld(() => session().call('hash')),
		get now() {
			return isWaiting() || opening ? 0 : shown().now;
		}
	};
}
