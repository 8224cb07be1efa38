import type { PageTexts } from '../../en/page.ts';

export const contents: Pick<PageTexts, 'contents' | 'home' | 'search' | 'resume'> = {
	contents: {
		title: '在故障中学会 Docker Swarm',
		lead: '这个页面模拟了一个完整的 Docker Swarm 集群。你可以运行真实的命令，拔掉某台机器的电源，看看会发生什么，又是为什么。',
		first: '从这里开始',
		nextLesson: '下一课',
		nextIncident: '下一个故障',
		begin: '开始学习',
		start: '开始',
		resume: '继续',
		again: '重新学习',
		where: (lesson, step, of) => `${lesson}，第 ${step} 步，共 ${of} 步`,
		sandbox: '打开沙盒',
		saveProgress: '把进度保存为文件',
		progressFile: 'swarmlab-progress.json',
		progressRead: (n) => `已导入 ${n} 节课的学习进度。`,
		glossary: '术语表',
		only: '学习进度只保存在这个浏览器里。无需注册，也不会跟踪你的行为。',
		live: '学习进度保存在这个浏览器里。加入课堂后，还会同步到教师机。',
		ready: '现在可以排查这个故障了',
		after: (lesson) => `先学“${lesson}”`,
		sideTrip: (step) => `要用到选学步骤“${step}”`,
		beyond: '要用到课程以外的命令',
		legend: '图例',
		cells: {
			done: '已完成',
			assisted: '看过答案',
			here: '当前步骤',
			todo: '未完成',
			skipped: '已跳过',
			challenge: '挑战'
		}
	},
	home: {
		title: '首页',
		begin: '开始上课',
		ratherRead: '想先了解原理？可以读《',
		essay: (minutes) => `》，约 ${minutes} 分钟。`,
		course: '课程',
		here: '你在这里',
		optional: '选学',
		finished: '你已经学完了这门课程。',
		core: { title: '主线课程', summary: '按顺序学完这几课就够了，其余都是选学。' },
		finishedCore: '主线课程已经学完了。其余内容都是选学。',
		afterCore: '主线课程已经学完了，建议接着学：',
		source: '参考：',
		size: (lessons, minutes) =>
			`${lessons} 课，${minutes < 60 ? `${minutes} 分钟` : `约 ${Math.round(minutes / 30) / 2} 小时`}`,
		done: (done, of) => `已完成 ${done}/${of} 课`,
		all: '全部课程',
		ways: '其他入口',
		articles: '跟着文章动手做',
		articlesLead: '一边读，一边在这里试每一步。',
		incidents: '修复出故障的集群',
		incidentsLead: (solved, all) =>
			solved > 0 ? `共 ${all} 个故障，你已经解决了 ${solved} 个。` : `${all} 个故障，等你找出原因。`,
		stack: '试试自己的 stack',
		stackLead: '把它部署到沙盒里，随便折腾。',
		drill: '给它做一次故障演练',
		sandboxResume: '继续上次的沙盒'
	},
	search: {
		title: '搜索',
		field: '搜索，或者直接提问',
		failed: '无法加载搜索功能。检查网络连接后再试一次。'
	},
	resume: {
		left: (title) => `你上次学到“${title}”。`,
		goOn: '从上次的地方继续'
	}
};
