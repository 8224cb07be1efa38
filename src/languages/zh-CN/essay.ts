import type { EssayTexts } from '../en/essay.ts';

export const essay: EssayTexts = {
	size: (minutes, figures) => `约 ${minutes} 分钟 · ${figures} 张图`,
	skip: '跳到正文',
	contents: '目录',
	dark: '深色主题',
	withoutScripts: '没有启用 JavaScript 时，每张图只显示初始设置的运行结果。',
	lesson: (minutes) => `到课程里动手试试 · ${minutes} 分钟`,
	deck: { start: '演示', label: '幻灯片', previous: '上一张图', next: '下一张图', leave: '回到正文' },
	missing: '模拟器加载失败，这些图暂时无法播放。',
	reload: '重新加载',
	about: 'Swarmlab 在浏览器里模拟集群，带你学习 Docker Swarm。',
	course: '进入课程',
	sandbox: '打开沙盒'
};
