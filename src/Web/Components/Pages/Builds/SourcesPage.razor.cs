using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Builds;

public sealed partial class SourcesPage
{
    private const string Examples = "images=harbor.example.org/k8s\nquay.io=quay.example.org\nfiles=/media/usb";

    private readonly FieldErrors _errors = new();
    private PackageSources? _opened;
    private string? _preset;
    private string? _mirrors;
    private string? _proxy;
    private string? _noProxy;
    private string? _authorities;
    private List<CredentialRow>? _credentials;
    private IReadOnlyList<SourceTest>? _tests;
    private bool _busy;

    [Inject]
    public required PackageSourceService Sources { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    private PackageSources Entered =>
        new()
        {
            Mirrors = ListText.Lines($"{_preset}\n{_mirrors}"),
            Proxy = _proxy?.Trim() ?? "",
            NoProxy = ListText.Words(_noProxy),
            Authorities = _authorities ?? "",
            Credentials = [.. _credentials!.Select(r => new SourceCredential(r.Server?.Trim() ?? "", r.User?.Trim() ?? "", r.Password))],
        };

    protected override async Task OnInitializedAsync()
    {
        var sources = await Sources.ReadAsync(Leaving);
        _opened = sources;
        _preset = sources.Mirrors is [PackageSources.China, ..] ? PackageSources.China : "";
        _mirrors = string.Join('\n', sources.Mirrors.Where(m => m != _preset));
        (_proxy, _noProxy, _authorities) = (sources.Proxy, string.Join(", ", sources.NoProxy), sources.Authorities);
        _credentials =
        [
            .. sources.Credentials.Select(c => new CredentialRow
            {
                Server = c.Server,
                User = c.User,
                IsStored = true,
            }),
        ];
    }

    private Task TestAsync() => DoAsync(async () => _tests = await Sources.TestAsync(Entered, Leaving));

    private Task SaveAsync() =>
        DoAsync(async () =>
        {
            OpenedForm.ThrowIfChanged(_opened, await Sources.ReadAsync(CancellationToken.None));
            await Sources.SaveAsync(Entered, CancellationToken.None);
            Navigation.NavigateTo("/packages");
        });

    private async Task DoAsync(Func<Task> action)
    {
        (_busy, _tests) = (true, null);
        _errors.Clear();
        try
        {
            await action();
        }
        catch (InvalidInputException e)
        {
            _errors.Set(e.Errors, "mirrors", "proxy", "noProxy", "authorities");
        }
        catch (RefusedException e)
        {
            _errors.SetGeneral(e.Reason.ToString());
        }

        _busy = false;
    }

    private sealed class CredentialRow
    {
        public string? Server { get; set; }

        public string? User { get; set; }

        public string? Password { get; set; }

        public bool IsStored { get; init; }
    }
}
