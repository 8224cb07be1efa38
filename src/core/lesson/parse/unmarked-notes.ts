// Fills in `waiting` and `removes` for lessons that were written before notes had these keys. Only their wording can tell,
// in English and Chinese. A lesson that uses any of the keys is left as it is.
import { checksOf, type GoalNote, type Lesson, type NoteKind } from '../lesson-types.ts';

const ACTIVITY = '(?:re)?(?:start|connect)|pull|replac|stopp|updat|apply|elect|chang|check|upgrad|roll|remov';

/** Sentences that promise progress, and so are wrong if waiting doesn't help. */
const PROMISES: readonly RegExp[] = [
	new RegExp(
		`(?:\\bis|\\bare|\\bbe|'s)(?: still)? (?:(?:${ACTIVITY})ing\\b|trying (?:to start|v\\d)|getting their|in progress)`
	),
	/\bin a moment\b|\bmore seconds\b|\bSkip the wait\b|^Keep watching|^Please wait|^Give (?:\w+ ){1,2}a few/,
	/^(?:This|That|It) (?:can take|takes) |^Wait for [^,]*$|^The swarm waits \w+ seconds|\bretries every\b/,
	/(?:还在|仍在|正在).{0,12}(?:启动|拉取|替换|停止|更新|应用|选举|连接|接收|尝试 v|切换|检查|升级|回滚|重启|变更)/,
	/很快就?会|马上就|跳过等待|继续(?:观察|看)|还需?要几秒|大约要等|^先等|稍等|再给.{1,4}几秒|会等待?.秒|每.{1,3}秒会?重试|^这?(?:大约|可能|最多)?需要.{1,10}(?:秒|分钟)/
];
/** Matches sentences that give an instruction, a condition or a reason, which stay useful when waiting doesn't help. */
const INSTRUCTION =
	/<code>docker |\bbecause\b|因为|^(?:If|Once|When)\b|^You (?!can click)|^(?:如果|要是)|你(?!可以)|^等.*[再后]/;
/** Sentences that are true either way, but suggest that it's a matter of time. */
const NOT_YET: readonly RegExp[] = [
	/n't (?:\w+ )?(?:running|ready|answering|responding|back|marked|noticed|reacted|finished|replaced|given up|contacted)\b.* yet\b/,
	/^Not all .* yet\b/,
	/还(?:有.{1,4})?没有?.{0,30}(?:运行|就绪|启动|响应|回来|发现|察觉|反应|结束|完成|替换|连接|标记)/
];

const REMOVAL = /<code>[^<]* (?:rm|down|leave)\b/;

function kindOf({ say }: GoalNote): NoteKind | undefined {
	if (REMOVAL.test(say)) return 'removes';
	const sentences = say.split(/(?<=[.!?] |[。！？])/).map((one) => one.replaceAll('’', "'").trim());
	if (sentences.some((one) => INSTRUCTION.test(one))) return undefined;
	return sentences.some((one) => [...PROMISES, ...NOT_YET].some((pattern) => pattern.test(one)))
		? 'waiting'
		: undefined;
}

const notesOf = ({ steps }: Lesson): GoalNote[] => steps.flatMap(checksOf).flatMap((check) => check.else);

/** @param original for a translation, returns its original, whose wording decides for both */
export function withNoteKinds(lesson: Lesson, original = (): Lesson => lesson): Lesson {
	const notes = notesOf(lesson);
	if (lesson.incident || notes.length === 0 || notes.some(({ kind }) => kind)) return lesson;
	notesOf(original()).forEach((note, i) => {
		const kind = kindOf(note);
		if (kind && notes[i]) notes[i].kind = kind;
	});
	return lesson;
}
