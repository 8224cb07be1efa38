import type { PracticeTexts } from '../en/practice.ts';

export const practice: PracticeTexts = {
	success: '挑战成功',
	remember: '要点',
	keyPoints: '本课要点',
	more: (hasPredictions, hasIncident) =>
		!hasIncident ? '回顾你的预测' : hasPredictions ? '回顾你的预测，或者再练一练' : '用故障排查练一练',
	following: (title, summary) => `下一课是“${title}”：${summary}`,
	deeper: '想深入了解：',
	place: (section, article) => `《${article}》中的“${section}”`,
	canSolve: '现在你能排查这个故障了：',
	hasSolved: '这个故障你已经修好过，可以换个变体再试：',
	note: '这次练习用的是新机器，你的进度和之前的操作都会保留。',
	incident: '故障',
	project: (where) => `项目：${where}`,
	alsoOpen: '还没做完的：',
	next: '下一课：',
	title: '今天的练习',
	start: '开始练习',
	what: {
		steps: (lesson, count) => `重做“${lesson}”一课里的${count === 1 ? '这一步' : ` ${count} 个步骤`}。`,
		challenge: (lesson) => `这是“${lesson}”一课的挑战。`,
		incident: (lesson) => `排查这个故障要用到“${lesson}”一课的内容。`,
		variant: () => '这个故障你遇到过，这次换一个变体。'
	},
	why: {
		solution: '当时你看过答案。',
		skipped: '当时你跳过了部分步骤。',
		hint: '当时你用过提示。',
		question: '当时你有问题没答对。',
		again: '上次练习时你还没完全掌握。'
	}
};
