import type { Language } from '../../core/locale/languages.ts';
import { explain } from './explain.ts';
import type { MessageMark, MessagesViewModel } from '../../core/view/messages.ts';
import type { TextTwin } from './text-alternative.ts';
import { clock } from '../../core/view/words/common.ts';
import { WORDS } from './cluster-texts.ts';

const ROWS = 60;

/** Builds the text alternative of the Messages diagram. */
export function messagesTwin(view: MessagesViewModel, language: Language): TextTwin {
	const words = WORDS[language].messages;
	const { kind, messageKind } = WORDS[language].raft;
	const { stop, space } = WORDS[language];
	if (view.machines.length === 0) return { sentence: `${words.noSwarm.title}${stop}`, tables: [] };
	if (view.messages.length === 0 && view.filtered > 0)
		return {
			sentence: `${words.filtered.title}${stop}${space}${words.filtered.text(view.filtered)}`,
			tables: []
		};
	if (view.messages.length === 0) return { sentence: words.none.text, tables: [] };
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
				words.became(message)
			],
			seq: message.seq
		}));
	return { sentence: lately(view, language), tables: [{ ...words.table, rows }] };
}

/** Summarises the messages of the last few seconds, for screen readers. */
export function lately(view: MessagesViewModel, language: Language): string {
	const leader = view.machines.find(({ mark }) => mark.leader)?.name ?? '';
	return WORDS[language].messages.sentence(view.lately.sent, view.lately.missed, leader, view.seenBy);
}

/** Describes a message and its delivery: "mgr1 sent mgr2 a heartbeat. It took 1 ms." */
export function tellMessage(message: MessageMark, language: Language): string {
	const said = explain({ type: 'net.send', ...sentOf(message) }, language);
	return `${said}${WORDS[language].stop}${WORDS[language].space}${WORDS[language].messages.fate(message)}`;
}

function sentOf({ id, from, to, kind, what, latencyMs, reply, seq, sentAt }: MessageMark) {
	return { id, from, to, kind, what, latencyMs, ...(reply && { reply }), seq, t: sentAt, cause: 0 };
}

/** Formats virtual time as mm:ss.ddd. Messages need millisecond precision. */
export function exactClock(ms: number): string {
	return `${clock(ms, false)}.${String(Math.floor(ms) % 1000).padStart(3, '0')}`;
}
