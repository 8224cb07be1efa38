import type { WatchTexts } from '../en/watch.ts';

export const watch: WatchTexts = {
	title: (lesson) => `演示：${lesson}`,
	preparing: '正在模拟这节课……',
	failed: (error) => `Swarmlab 没能生成演示（${error}）。你仍然可以自己动手学这节课。`,
	question: '你觉得会怎样？这里的回答不会保存。',
	skip: '直接看结果',
	goingOn: (seconds) => `${seconds} 秒后继续`,
	answer: (choice) => `答案：${choice}`,
	right: (choice) => `答对了：${choice}`,
	end: '演示结束。观看演示不计入学习进度。',
	challenge: (title) => `接下来是挑战“${title}”，需要你自己完成。`,
	try: '自己试试',
	tryWhat: '从这一步开始自己动手',
	tryChallenge: '开始挑战',
	exit: '退出',
	exitWhat: '退出演示，回到之前的位置',
	takenOver: {
		title: '现在由你操作。',
		text: '演示过的步骤不算完成。',
		kept: '你之前的操作已另外保存。',
		back: '回到之前的操作'
	},
	left: { title: (step) => `你已经看到了“${step}”。`, goOn: '从那一步继续' }
};
