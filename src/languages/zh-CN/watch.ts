import type { WatchTexts } from '../en/watch.ts';

export const watch: WatchTexts = {
	controls: '演示控制',
	back: '后退一步',
	forward: '前进一步',
	again: '重播',
	watching: '正在自动演示这节课。',
	typeToTakeOver: '正在演示。想自己动手，直接输入命令就行。',
	paused: '已暂停。可以点击箭头逐步查看。',
	pausedWithKeys: '已暂停。可以用 PageDown 和 PageUp 逐步查看。',
	question: '你觉得会怎样？这里的回答不会保存。',
	fast: (speed) => `这段等待较长，正以 ${speed} 倍速快进。`,
	end: '演示结束。观看演示不计入学习进度。',
	challenge: (title) => `下一步是挑战“${title}”，需要你自己完成。`,
	tryChallenge: '开始挑战',
	takeOver: '我来操作',
	takeOverWhat: '从这里开始自己动手',
	stop: '退出',
	stopWhat: '退出演示，回到之前的位置',
	takenOver: {
		title: '现在由你操作。',
		text: '演示过的步骤不算完成。',
		kept: '你之前的操作已另外保存。',
		back: '回到之前的操作'
	}
};
