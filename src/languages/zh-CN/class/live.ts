import type { LiveTexts } from '../../en/class/live.ts';

export const liveTexts: LiveTexts = {
	sent: '这是实时课堂。加入后，老师的电脑会收到并保存这些信息：你的名字和学号、所在的步骤、你的回答、完成的步骤和时间、跳过或看过答案的步骤、执行了多少条命令，以及载入过谁的进度。你在终端和文件里输入的内容，只在你交作业时才会发送。',
	outside: (name) => `你还没有加入“${name}”，老师看不到你的进度。`,
	join: '加入',
	inside: (name) => `你已加入“${name}”，老师能看到你的进度和回答。`,
	more: '查看发送的内容，或退出',
	changed: '老师布置或修改了作业。',
	open: '打开',
	offer: (title, step) => `老师让大家前往《${title}》的“${step}”。`,
	go: '前往',
	trouble: {
		lost: '连不上老师的电脑。你可以继续学习，但不要刷新页面。连接恢复后，进度会自动补发。',
		refused: '老师的电脑没有接受你的进度。重新打开班级链接。',
		ended: '老师开始了另一个课堂。刷新页面即可加入。',
		full: '课堂人数已满。你可以继续学习，之后把进度文件交给老师。',
		large: '进度数据太大，无法发送。你可以继续学习，之后把进度文件交给老师。',
		unsaved: '老师的电脑暂时无法保存结果。告诉老师，然后继续学习。'
	},
	count: (learners) => `共 ${learners} 名学员。实时结果保存在运行课堂的电脑上。`,
	source: '实时课堂',
	room: '课堂实况',
	link: '学员链接',
	present: (learners, stuck) =>
		learners === 0
			? '现在没有人在线。把这个链接展示给学员。'
			: `${learners} 人在线${stuck > 0 ? `，${stuck} 人卡住了` : ''}`,
	stuck: (minutes, commands) => `卡住了：${minutes > 0 ? `${minutes} 分钟，` : ''}${commands} 条命令`,
	elsewhere: '没有打开课程',
	away: '不在线',
	offered: '已通知所有人。',
	notOffered: '通知没有发出去。课堂还在运行吗？',
	stopped: '“swarmlab class”没有响应，这里显示的可能不是最新情况。重新启动后，大家的进度会自动补上。',
	needsSecret: '只有老师能查看实时结果。如果你是老师，用“swarmlab class”输出的地址打开班级页面。'
};
