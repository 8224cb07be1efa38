/** Texts for sharing a link to a lesson step with a class. */
export const stepLinkTexts = {
	copy: 'Copy',
	copied: 'Copied',
	showQr: 'Show QR code',
	hideQr: 'Hide QR code',
	qr: 'QR code of the link',
	bring: 'Bring everyone here',
	bringLead:
		"This link opens the step for everybody. If somebody hasn't reached it yet, the earlier steps run automatically."
};

export type StepLinkTexts = typeof stepLinkTexts;
