import { pathOf } from '../ingress/port-requests.ts';
import { unique, type Arrow, type ArrowKind, type Moment, type StillOf } from './story.ts';

/** A stage of an exchange between managers: the command's way to the leader, the requests, or the answers. */
export type Stage = 1 | 2 | 3;

/** What has to travel before a moment's picture is complete. */
export interface Travel {
	/** How long that takes, in real ms. */
	ms: number;
	/** True if the moment's sentence tells what only the arrival brings about. */
	isResult: boolean;
	/** In Raft, the stages whose messages travel, in order. */
	stages: Stage[];
	/** In Ingress, the number of hops that the request has already made. */
	made: number;
}

const STAGE_MS = 1000;
const HOP_MS = 900;
const ANSWER_MS = 1200;

const STAGES: Record<ArrowKind, Stage[]> = {
	command: [1],
	'vote?': [2],
	'no answer': [2],
	term: [2],
	log: [2],
	join: [2],
	certificate: [2],
	stop: [2],
	entry: [2, 3],
	yes: [3],
	no: [3],
	// The timers show heartbeats.
	heartbeat: [],
	'no heartbeat': []
};

/** Returns what travels between the previous moment of a story and this one, if anything does. */
export function travelOf({ moments, index }: Pick<StillOf<unknown>, 'moments' | 'index'>): Travel | undefined {
	const [moment, before] = [moments[index]!, moments[index - 1]];
	if (moment.diagram === 'ingress') return requestTravel(moment, before);
	if (moment.diagram !== 'raft') return undefined;
	const isNew = ({ kind, from, to }: Arrow): boolean =>
		!before?.arrows?.some((one) => one.kind === kind && one.from === from && one.to === to);
	const stages = unique((moment.arrows ?? []).filter(isNew).flatMap(({ kind }) => STAGES[kind])).sort();
	const isResult = stages.includes(3) || moment.tag === 'no majority' || moment.tag === 'stepped down';
	return stages.length > 0 ? { ms: stages.length * STAGE_MS, isResult, stages, made: 0 } : undefined;
}

function requestTravel({ hop, statement }: Moment, before: Moment | undefined): Travel | undefined {
	const made = before?.hop ? before.hop.index + 1 : 0;
	if (hop) return hop.index < made ? undefined : { ms: HOP_MS, isResult: false, stages: [], made };
	const path = statement.is === 'event' && statement.event.type === 'journey' ? pathOf(statement.event) : [];
	const travels = made < path.length || path.some(({ isAnswered }) => isAnswered);
	return travels ? { ms: ANSWER_MS, isResult: true, stages: [], made } : undefined;
}
