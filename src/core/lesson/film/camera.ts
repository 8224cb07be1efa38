import type { SeenEvent } from '../../view/cluster.ts';
import type { Moment } from '../../view/moments/story.ts';
import { Storyteller } from '../../view/moments/storyteller.ts';
import { requestStory } from '../../view/moments/request.ts';
import { currentRequest } from '../../view/requests/current-request.ts';
import { isRepair } from '../../view/text/faults.ts';
import type { World } from '../../world/world.ts';
import { TypingMachines } from '../figure/typing-machines.ts';
import { waitsIn } from '../guide/waits.ts';
import type { Action } from '../lesson-types.ts';
import { playActions, type Play } from '../run/player.ts';
import { changesNothing } from '../script/command-effects.ts';
import { fillCommand } from '../script/placeholders.ts';
import type { Take } from './footage.ts';

/** How long the swarm may go on working before `settle` gives up, in virtual ms. */
const SETTLE_MS = 15_000;

/** The time in which the trace reports a volume's new contents, in virtual ms. */
const VOLUME_REPORT_MS = 250;

/** Plays actions in a world's terminals, and keeps every event, each action's output, and its stories. */
export class Camera {
	/** The whole trace, including routine events such as heartbeats. */
	readonly events: SeenEvent[];
	readonly machines: TypingMachines;
	private readonly teller: Storyteller;
	/** The takes since the last cut, with the events of their commands and faults. */
	private open = new Map<Take, SeenEvent | undefined>();

	constructor(private readonly world: World) {
		const { trace } = world.sim;
		const bySeq = new Map(trace.retained.map((event) => [event.seq, event]));
		this.events = [...trace.retained];
		trace.listen((event) => {
			this.events.push(event);
			if (event === trace.retained.at(-1)) bySeq.set(event.seq, event);
		});
		this.machines = new TypingMachines(world);
		this.teller = new Storyteller({ events: trace.retained, find: (seq) => bySeq.get(seq) });
	}

	/** The present state's place in the trace. */
	get point(): Moment['at'] {
		return { t: this.world.sim.now, seq: this.events.at(-1)?.seq ?? 0 };
	}

	/** Plays an action. Its take's end and stories are updated until the next `cut`. A wait has no take. */
	*play(action: Action): Play<Take | undefined> {
		if (action.type === 'wait') {
			yield* playActions([action], this.machines);
			return void this.update();
		}
		const { sim, view } = this.world;
		const [from, first] = [this.point, this.events.length];
		const text = this.textOf(action);
		const output: Take['output'] = [];
		this.machines.onScreen = (shown) => void output.push({ t: sim.now, text: shown });
		const { result } = (yield* playActions([action], this.machines))[0]!;
		// What a command has written into a volume would otherwise appear during the next one.
		if ([...view.machines.values()].some(({ volumes }) => volumes.size > 0))
			yield* this.machines.wait(VOLUME_REPORT_MS);
		const events = this.events.slice(first);
		// A typed fault's stories are about the fault, rather than about the command.
		const event = events.find(({ type }) => type === 'fault') ?? events.find(({ type }) => type === 'command');
		const command = view.commands.find(({ seq }) => seq > from.seq);
		const request = currentRequest(view);
		const isRequest = request !== undefined && request.seq > from.seq && view.classic.managers.size === 0;
		const isChange = action.type === 'change' || event?.type === 'fault' || command?.hasWritten;
		// The trace doesn't report files, variables or background programs.
		const mayChange = action.type === 'command' && !changesNothing(text) && result.code === 0;
		const story = isRequest ? requestStory(request) : undefined;
		const take: Take = {
			action,
			text,
			from,
			to: this.point,
			endedAt: sim.now,
			output,
			code: result.code,
			effect: isRequest ? 'request' : isChange || command?.hasActed || mayChange ? 'change' : 'none',
			isRepair: events.some((one) =>
				one.type === 'fault' ? isRepair(one.text) : one.type === 'machine' && one.daemon !== 'down'
			),
			stories: story ? [story] : []
		};
		this.open.set(take, story ? undefined : event);
		this.update();
		return take;
	}

	/** Waits until the swarm has finished what it's doing. */
	*settle(): Play {
		yield* this.machines.until(() => !waitsIn(this.world).isUnderWay, SETTLE_MS);
	}

	/** Completes the takes so far. What happens afterwards isn't part of their stories. */
	cut(): void {
		this.update();
		this.open = new Map();
	}

	private textOf(action: Take['action']): string {
		if (action.type === 'command') return fillCommand(action.text, action.node, this.world.view);
		return action.type === 'fault' ? `fault ${action.text}` : action.path;
	}

	/** Brings the open takes up to date. A story whose result a later action has undone stays as it was. */
	private update(): void {
		const last = [...this.open.keys()].at(-1);
		if (last) last.to = this.point;
		for (const [take, event] of this.open) {
			const stories = event ? this.teller.storiesOf(event, this.world.view) : [];
			const kinds = new Set(stories.map(({ kind }) => kind));
			const undone = take === last ? [] : take.stories.filter(({ kind }) => !kinds.has(kind));
			if (event) take.stories = [...undone, ...stories];
		}
	}
}
