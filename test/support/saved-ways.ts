const MARK = '\ufeff';
const swapped = (text: string): Buffer => Buffer.from(text, 'utf16le').swap16();

/** Ways in which editors and version control can change a file's encoding or whitespace. */
export const WAYS: Readonly<Record<string, (text: string) => Buffer>> = {
	'Windows line ends': (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
	'old Mac line ends': (text) => Buffer.from(text.replaceAll('\n', '\r')),
	'line ends converted twice': (text) => Buffer.from(text.replaceAll('\n', '\r\r\n')),
	'a byte order mark': (text) => Buffer.from(MARK + text),
	Notepad: (text) => Buffer.from(MARK + text.replaceAll('\n', '\r\n')),
	'UTF-16 LE': (text) => Buffer.from(MARK + text.replaceAll('\n', '\r\n'), 'utf16le'),
	'UTF-16 BE': (text) => swapped(MARK + text.replaceAll('\n', '\r\n')),
	'no final newline': (text) => Buffer.from(text.trimEnd()),
	'blank lines at the end': (text) => Buffer.from(`${text}\n  \n\n`),
	'a blank at the end of each line': (text) => Buffer.from(text.replaceAll('\n', ' \n'))
};

/** Names in legacy encodings. The last one is almost valid UTF-8. */
export const OLD_ENCODINGS: Readonly<Record<string, Buffer>> = {
	'Windows-1252': Buffer.from('J\xfcrgen', 'latin1'),
	'GBK: 你好': Buffer.from('c4e3bac3', 'hex'),
	'GBK: 联通': Buffer.from('c1aacda8', 'hex')
};
