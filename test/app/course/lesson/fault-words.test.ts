import { expect, it } from 'vitest';
import { faultWords } from '../../../../src/app/course/lesson/commands/fault-words.ts';
import { injectionOf } from '../../../../src/app/course/lesson/commands/injection.ts';
import { cardText } from '../../../../src/common/step-message.ts';
import { FAULT_USAGE } from '../../../../src/core/world/fault.ts';
import { faultCards as en } from '../../../../src/languages/en/fault-cards.ts';
import { page } from '../../../../src/languages/en/page.ts';
import { faultCards as zh } from '../../../../src/languages/zh-CN/fault-cards.ts';

const MACHINES = ['mgr1', 'wrk1', 'wrk2', 'node-1', 'A', 'B', 'C', 'D', 'NODE'];

it('every form of fault has its own words in both languages', () => {
	const forms = FAULT_USAGE.map((line) => line.slice('fault '.length, 'fault drop raft|call|A-B 30%'.length).trim());
	const faults = forms.flatMap((form) =>
		form.startsWith('drop') ? ['drop raft 30%', 'drop call 30%', 'drop A-B 30%', 'drop A-B 0%'] : form
	);
	for (const texts of [en, zh]) {
		const words = faults.map((fault) => faultWords(fault, MACHINES, texts));
		expect(faults.filter((_, i) => !words[i] || /undefined|NaN| {2}/.test(words[i]))).toEqual([]);
		expect(new Set(words).size).toBe(faults.length);
	}
	console.log(`faults in words: ${faults.length} forms in 2 languages`);
});

it.each([
	['power off wrk1', 'Cut the power to `wrk1`', '切断 `wrk1` 的电源'],
	['power off wrk1 wrk2 leader', 'Cut the power to `wrk1`, `wrk2` and the leader', '切断 `wrk1`、`wrk2`、领导者的电源'],
	['block wrk1 wrk2 7946', 'Block port 7946 on `wrk1` and `wrk2`', '封锁 `wrk1`、`wrk2` 的 7946 端口'],
	['power off leader', 'Cut the power to the leader', '切断领导者的电源'],
	['partition wrk1 | mgr1 wrk2', 'Cut `wrk1` off from `mgr1` and `wrk2`', '断开 `wrk1` 与 `mgr1`、`wrk2` 之间的网络'],
	['partition wrk1', 'Cut `wrk1` off from the other machines', '断开 `wrk1` 与其他机器之间的网络'],
	[
		'partition A | B C | D',
		'Split the network into 3 parts: `A`; `B` and `C`; `D`',
		'把网络分成 3 部分：`A`；`B`、`C`；`D`'
	],
	[
		'drop node-1-mgr1 7%',
		'Drop 7% of the messages between `node-1` and `mgr1`',
		'让 `node-1` 和 `mgr1` 之间的消息丢失 7%'
	],
	['clock wrk1 -2h', 'Set the clock on `wrk1` 2 hours back', '把 `wrk1` 的时钟调慢 2 小时'],
	['power off nobody', undefined, undefined]
])('%s', (fault, english, chinese) => {
	expect([en, zh].map((texts) => faultWords(fault, MACHINES, texts))).toEqual([english, chinese]);
});

it('a card is done once each of its machines has been hit, alone or with others', () => {
	const isDone = (card: string, ...faults: string[]): boolean =>
		injectionOf(
			card,
			faults.map((text, seq) => ({ t: 1, seq, kind: 'fault', text })),
			0
		) !== undefined;
	expect(isDone('power off wrk1 wrk2', 'power off wrk2', 'power off wrk1')).toBe(true);
	expect(isDone('power off wrk1 wrk2', 'power off wrk1', 'stop wrk2')).toBe(false);
	expect(isDone('power off wrk2', 'power off wrk1 wrk2')).toBe(true);
});

it("a message quotes the words on a fault's card", () => {
	const nameFault = (text: string): string => faultWords(text, MACHINES, en)!;
	expect(cardText({ type: 'fault', text: 'power on wrk1' }, page.goals.nextCard, nameFault)).toBe(
		'Go on with “Turn `wrk1` back on”.'
	);
});
