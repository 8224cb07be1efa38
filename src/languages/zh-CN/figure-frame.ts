import type { FigureFrameTexts } from '../en/figure-frame.ts';

export const figureFrame: FigureFrameTexts = {
	title: 'Docker Swarm 交互图',
	mistakes: (n) => `这张图有 ${n} 处错误。`,
	line: (line, problem) => `第 ${line} 行：${problem}`,
	missing: (name) => `没有名为“${name}”的图。`,
	nearest: (name) => `是不是要找“${name}”？`,
	known: (names) => `本站的图有 ${names.join('、')}。`,
	empty: '填写图的名称，或者在元素里写一张自己的图；加上 for="prev" 后，也可以写在上方的代码块里。',
	notLoaded: '有文件没能加载，这张图无法播放。可以刷新页面再试。'
};
