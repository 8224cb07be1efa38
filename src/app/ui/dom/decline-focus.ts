/** A `mousedown` handler that stops a button from taking the focus, which would close the on-screen keyboard. */
export const declineFocus = (event: MouseEvent): void => event.preventDefault();
