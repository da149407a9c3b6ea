using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.JSInterop;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Packages;

/// <summary>Registers a package from a path on the panel's server, an upload or a URL.</summary>
public sealed partial class RegisterPackageDialog : IAsyncDisposable
{
    private static (Source, string)[] Sources =>
        [(Source.Path, T("On the panel's server")), (Source.Upload, T("On this computer")), (Source.Address, T("At a URL"))];

    private readonly FieldErrors _errors = new();
    private readonly Dictionary<string, Result> _results = [];
    private IReadOnlyList<string> _files = [];
    private Source _source;
    private string? _path;
    private string? _address;
    private string? _sha256;
    private bool _alsoHosts;
    private bool _busy;
    private bool _checking;
    private ElementReference _input;
    private FileSender? _sender;
    private SentSoFar? _sent;

    private enum Source
    {
        Path,
        Upload,
        Address,
    }

    [Inject]
    public required PackageService Packages { get; init; }

    [Inject]
    public required IncomingPackageService Incoming { get; init; }

    [Inject]
    public required AntiforgeryStateProvider Antiforgery { get; init; }

    [Inject]
    public required IJSRuntime Js { get; init; }

    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    private string Action =>
        _source switch
        {
            Source.Path => T("Register"),
            Source.Upload => T("Upload"),
            Source.Address => T("Download"),
            _ => throw new InvalidOperationException($"{_source}"),
        };

    public async ValueTask DisposeAsync()
    {
        // Blazor calls only this one of the two methods.
        Dispose();
        if (_sender is not null)
        {
            await _sender.DisposeAsync();
        }
    }

    private void Cancel() => Dialog.Cancel();

    private void Choose(Source source)
    {
        _source = source;
        _errors.Clear();
        _files = [];
        _results.Clear();
        _sent = null;
    }

    private async Task SubmitAsync()
    {
        if (_busy)
        {
            return;
        }

        _busy = true;
        _errors.Clear();
        var token = Leaving;
        try
        {
            if (
                await (
                    _source switch
                    {
                        Source.Path => RegisterAsync(token),
                        Source.Upload => UploadAsync(token),
                        Source.Address => FetchAsync(token),
                        _ => throw new InvalidOperationException($"{_source}"),
                    }
                )
            )
            {
                Dialog.Close();
            }
        }
        catch (InvalidInputException e)
        {
            _errors.Set(e.Errors, "path", "file", "fileName", "size", "sha256", "address", "hostAddress");
        }
        catch (RefusedException e)
        {
            _errors.SetGeneral(e.Reason.ToString());
        }
        catch (KeyNotFoundException e)
        {
            _errors.SetGeneral(e.Reason.ToString());
        }
        catch (Exception e) when (e is OperationCanceledException or JSDisconnectedException)
        {
            // The dialog or the browser was closed.
        }
        finally
        {
            (_busy, _checking, _sent) = (false, false, null);
        }
    }

    // Each package of a folder has its own result, and the dialog stays open to show them.
    private async Task<bool> RegisterAsync(CancellationToken cancellationToken)
    {
        _results.Clear();
        _checking = true;
        _files = await Packages.FindAtAsync(_path ?? "", cancellationToken);
        if (_files is [var only])
        {
            await ReadAsync(only, cancellationToken);
            return true;
        }

        foreach (var file in _files)
        {
            _results[file] = new Result(T("reading…"), false);
            StateHasChanged();
            try
            {
                var package = await ReadAsync(file, cancellationToken);
                _results[file] = new Result(
                    T("registered: Kubernetes {0}, {1}", package.Manifest.Version, package.Manifest.Architecture),
                    false
                );
            }
            catch (Exception e) when (e is InvalidInputException or RefusedException)
            {
                _results[file] = new Result(e.Reason.ToString(), true);
            }
        }

        return false;
    }

    // Hashing and unpacking keep a processor busy, so they do not run on the circuit's own thread.
    private Task<OfflinePackage> ReadAsync(string path, CancellationToken cancellationToken) =>
        Task.Run(() => Packages.RegisterAsync(path, cancellationToken), cancellationToken);

    private async Task<bool> UploadAsync(CancellationToken cancellationToken)
    {
        _sender ??= await FileSender.OpenAsync(Js, cancellationToken);
        var file = await _sender.ChosenAsync(_input, cancellationToken)
            ?? throw new InvalidInputException("file", T("Choose a file first."));
        var upload = await Incoming.BeginUploadAsync(file.Name, file.Size, null, null, cancellationToken);
        var sha256 = await _sender.SendAsync(
            _input,
            upload,
            Antiforgery.GetAntiforgeryToken()?.Value,
            s => InvokeAsync(() => ShowProgress(s)),
            cancellationToken
        );
        (_sent, _checking) = (null, true);
        StateHasChanged();
        await Task.Run(() => Incoming.FinishAsync(upload.Id, sha256, cancellationToken), cancellationToken);
        return true;
    }

    private async Task<bool> FetchAsync(CancellationToken cancellationToken)
    {
        await Incoming.FetchAsync(_address, _sha256, _alsoHosts ? _address : null, cancellationToken);
        return true;
    }

    private void ShowProgress(SentSoFar sent)
    {
        _sent = sent;
        StateHasChanged();
    }

    private sealed record Result(string Text, bool Failed);
}
