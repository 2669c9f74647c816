/** Ends a request with a page that says what has happened, and what to do. Its cause goes only to the log. */
export class Notice extends Error {
  readonly status: number;
  readonly title: string;

  constructor(status: number, title: string, message: string, cause?: unknown) {
    super(message, { cause });
    this.status = status;
    this.title = title;
  }
}

/** @param next the path that its link leads to */
export function noticePage({ title, message }: Notice, next: string): string {
  const escaped = (text: string): string => text.replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const paragraphs = message.split('\n').map((line) => `<p>${escaped(line)}</p>`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)} · Convoy</title>
<link rel="icon" href="/icon.svg">
<link rel="stylesheet" href="/page.css">
<header><b>Convoy</b></header>
<main class="notice"><h1>${escaped(title)}</h1>${paragraphs.join('')}<p><a href="${escaped(next)}">Open the dashboard</a></p></main>
`;
}
