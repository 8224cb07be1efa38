import type { StepFileTexts } from '../en/step-files.ts';

export const stepFiles: StepFileTexts = {
	show: '在编辑器中查看',
	open: '打开文件',
	apply: '点击应用修改',
	create: '点击创建',
	added: '添加：',
	removed: '删除：',
	applied: '已应用',
	created: '已创建',
	saved: (file, machine) => `${file} 已保存到 ${machine}。`,
	moreCopies: (count) => `另外 ${count} 个文件`,
	bringBack: () => '恢复我写的内容',
	checklist: {
		print: '打印检查清单',
		download: '下载我的文件',
		hasValues: '下载的文件保持原样，其中的密码也会保留。',
		folder: '下载我的项目文件夹',
		packing: '正在收集你的文件…',
		failed: '没能收集你的文件。可以在“文件”标签页里逐个下载。'
	},
	misfit: {
		'no file': (file, machine) => `${machine} 上没有文件 ${file}。`,
		exists: (file) => `你已经有一个内容不同的 ${file}，所以没有覆盖它。你可以自己编辑。`,
		differs: (file) => `你的 ${file} 在这个位置的内容不一样，所以没有改动。你可以自己修改。`,
		ambiguous: (file) => `这几行在你的 ${file} 里出现了不止一次，所以没有改动。你可以自己修改。`
	},
	off: (machine) => `${machine} 已断电，无法保存文件。`,
	refused: (why) => `无法保存文件：${why}。`,
	newFile: '新文件'
};
