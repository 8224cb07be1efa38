import type { Language } from '../../core/locale/languages.ts';
import { explain } from './explain.ts';
import type { MessageMark, MessagesViewModel } from '../../core/view/raft/messages.ts';
import type { TextAlternative } from './text-alternative.ts';
import { clock } from '../../core/view/text/common.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

const ROWS = 60;

/** Builds the text alternative of the Messages diagram. */
export function messagesText(view: MessagesViewModel, language: Language): TextAlternative {
	const texts = CLUSTER_TEXTS[language].messages;
	const { kind, messageKind } = CLUSTER_TEXTS[language].raft;
	const { stop, space } = CLUSTER_TEXTS[language];
	if (view.machines.length === 0) return { sentence: `${texts.noSwarm.title}${stop}`, tables: [] };
	if (view.messages.length === 0 && view.filtered > 0)
		return {
			sentence: `${texts.filtered.title}${stop}${space}${texts.filtered.text(view.filtered)}`,
			tables: []
		};
	if (view.messages.length === 0) return { sentence: texts.none.text, tables: [] };
	const rows = view.messages
		.slice(-ROWS)
		.reverse()
		.map((message) => ({
			key: String(message.id),
			cells: [
				exactClock(message.sentAt),
				message.from,
				message.to,
				messageKind(kind[message.kind], message.reply),
				texts.became(message)
			],
			seq: message.seq
		}));
	return { sentence: describeRecent(view, language), tables: [{ ...texts.table, rows }] };
}

/** Summarises the messages of the last few seconds, for screen readers. */
export function describeRecent(view: MessagesViewModel, language: Language): string {
	const leader = view.machines.find(({ mark }) => mark.leader)?.name ?? '';
	return CLUSTER_TEXTS[language].messages.sentence(view.lately.sent, view.lately.missed, leader, view.seenBy);
}

/** Describes a message and its delivery: "mgr1 sent mgr2 a heartbeat. It took 1 ms." */
export function describeMessage(message: MessageMark, language: Language): string {
	const said = explain({ type: 'net.send', ...sentOf(message) }, language);
	return `${said}${CLUSTER_TEXTS[language].stop}${CLUSTER_TEXTS[language].space}${CLUSTER_TEXTS[language].messages.fate(message)}`;
}

function sentOf({ id, from, to, kind, what, latencyMs, reply, seq, sentAt }: MessageMark) {
	return { id, from, to, kind, what, latencyMs, ...(reply && { reply }), seq, t: sentAt, cause: 0 };
}

/** Formats virtual time as mm:ss.ddd. Messages need millisecond precision. */
export function exactClock(ms: number): string {
	return `${clock(ms, false)}.${String(Math.floor(ms) % 1000).padStart(3, '0')}`;
}
