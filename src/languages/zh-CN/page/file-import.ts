import type { FileImportTexts } from '../../en/page/file-import.ts';

export const givenFiles: FileImportTexts = {
	notAdded: (machine) => `文件没有放到 ${machine} 上`,
	off: (machine) => `${machine} 已断电。先给它通电，再重新添加文件。`,
	large: (file) => `${file} 超过了 Swarmlab 的上限 4 MB。`,
	notText: (file) => `${file} 不是 UTF-8 编码的文本文件。如果它是文本，就另存为 UTF-8 后再试。`,
	unreadable: (file) => `无法读取 ${file}。如果它是文件夹，就选择里面的文件。`,
	tooMuch: 'Swarmlab 一次最多接收 2000 个文件、4 MB 文本。换一个小一点的文件夹试试。',
	noTexts: '这个文件夹里没有文本文件。',
	added: (count, machine) => `${count} 个文件已放到 ${machine} 上`,
	leftOut: (names, more) =>
		`Swarmlab 只接收项目自己的 UTF-8 文本文件，所以跳过了 ${names.join('、')}${more > 0 ? ` 和另外 ${more} 个文件` : ''}。`,
	notSimulated: 'Swarmlab 只能把文件放到模拟的机器上。真实机器可以用 scp。'
};
