using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace ClusterPanel.Web.Components.Pages.Packages;

/// <summary>
/// Makes the browser send a file over HTTP, in pieces. The page's own connection would keep the file in memory, and may be lost.
/// </summary>
internal sealed class FileSender : IAsyncDisposable
{
    private readonly IJSObjectReference _module;
    private readonly DotNetObjectReference<FileSender> _self;
    private TaskCompletionSource<string> _end = new();
    private Func<SentSoFar, Task> _onProgress = _ => Task.CompletedTask;

    private FileSender(IJSObjectReference module)
    {
        _module = module;
        _self = DotNetObjectReference.Create(this);
    }

    // The script fills in the placeholders.
    private static object ScriptTexts =>
        new
        {
            Unreadable = T("The browser can no longer read the file: it was changed or moved. Choose it again."),
            Comparing = T("received; comparing the file…"),
            NoResponse = T("The panel does not respond."),
            SignedOut = T("Your session has ended. Sign in again and choose the same file: the upload resumes."),
            TooLarge = T("A proxy in front of the panel rejects requests of 8 MiB. Allow them there (nginx: client_max_body_size 10m)."),
            Status = T("The panel, or a proxy in front of it, responded with status {0}."),
            GivenUp = T("{0} The received part is kept: choose the same file again to resume."),
            Retrying = T("received; the upload resumes automatically. {0}"),
        };

    public static async Task<FileSender> OpenAsync(IJSRuntime js, CancellationToken cancellationToken) =>
        new(
            await js.InvokeAsync<IJSObjectReference>(
                "import",
                cancellationToken,
                "./Components/Pages/Packages/RegisterPackageDialog.razor.js"
            )
        );

    /// <summary>The file that the user has chosen in an input, or null.</summary>
    public async Task<ChosenFile?> ChosenAsync(ElementReference input, CancellationToken cancellationToken) =>
        await _module.InvokeAsync<ChosenFile?>("chosen", cancellationToken, input);

    /// <summary>Sends the part of the file that the panel does not have.</summary>
    /// <returns>The SHA-256 of the whole file, computed by the browser.</returns>
    /// <exception cref="ConflictException">The panel rejected the file.</exception>
    public async Task<string> SendAsync(
        ElementReference input,
        IncomingPackage upload,
        string? antiforgery,
        Func<SentSoFar, Task> onProgress,
        CancellationToken cancellationToken
    )
    {
        (_end, _onProgress) = (new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously), onProgress);
        await _module.InvokeVoidAsync(
            "start",
            cancellationToken,
            input,
            $"/packages/incoming/{upload.Id}",
            upload.Received,
            antiforgery,
            _self,
            ScriptTexts
        );
        return await _end.Task.WaitAsync(cancellationToken);
    }

    /// <summary>Called by the script to report progress.</summary>
    [JSInvokable]
    public Task OnSentAsync(long sent, long total, string note) => _onProgress(new SentSoFar(sent, total, note));

    /// <summary>Called by the script when the upload has ended.</summary>
    [JSInvokable]
    public void OnEnd(string? sha256, string? problem)
    {
        if (problem is null)
        {
            _end.TrySetResult(sha256 ?? "");
        }
        else
        {
            _end.TrySetException(new ConflictException(problem));
        }
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await _module.InvokeVoidAsync("stop");
            await _module.DisposeAsync();
        }
        catch (JSDisconnectedException)
        {
            // The browser has closed the page, and the script with it.
        }

        _self.Dispose();
    }
}
