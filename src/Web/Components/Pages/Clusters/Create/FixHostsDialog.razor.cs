using System.Collections.Concurrent;
using ClusterPanel.Core;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>Shows the commands that fix hosts, and runs them if the user agrees.</summary>
public sealed partial class FixHostsDialog
{
    private const int Width = 25;

    private IReadOnlyList<string> _failures = [];
    private Message? _choice;
    private string? _host;
    private string? _input;
    private string? _inputError;
    private bool _busy;
    private bool _hasRun;

    [Inject]
    public required HostFixService Fixes { get; init; }

    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    [Parameter]
    public required Check Check { get; set; }

    [Parameter]
    public IReadOnlyList<HostToFix> Hosts { get; set; } = [];

    private bool IsUndo => Hosts.All(h => h.Fixes.Count == 0);

    // A single fix of a check has no title.
    private IReadOnlyList<Message?> Choices => [.. Hosts.SelectMany(h => h.Fixes).Select(f => f.Title).Distinct()];

    private bool IsRemoval => Hosts is [{ Fixes: [{ Input: FixInput.HostName }] }, ..];

    // Not every host has every choice.
    private IEnumerable<(HostToFix Host, HostFix? Fix)> Chosen =>
        Hosts
            .Where(h => !IsRemoval || h.Name == _host)
            .Select(h => (Host: h, Fix: h.Fixes.FirstOrDefault(f => f.Title == _choice)))
            .Where(h => IsUndo || h.Fix is not null);

    private HostFix Fix => Chosen.First().Fix!;

    private string Action
    {
        get
        {
            var hosts = Show.Hosts(Chosen.Select(h => h.Host.Name));
            return IsUndo ? T("Undo on {0}", hosts)
                : IsRemoval ? T("Remove Kubernetes from {0}", hosts)
                : T("Fix {0}", hosts);
        }
    }

    protected override void OnInitialized()
    {
        (_choice, _host) = (Choices.Count > 0 ? Choices[0] : null, Hosts[0].Name);
        _input = Chosen.Select(h => h.Fix?.Suggestion).FirstOrDefault(s => s is not null);
    }

    private void ChooseHost(string? name) => (_host, _input, _inputError, _failures) = (name, null, null, []);

    // Equal commands once, below the names of their hosts.
    private string Text(Func<HostFix, string> command) =>
        string.Join(
            '\n',
            Chosen.GroupBy(h => command(h.Fix!), h => Show.Host(h.Host.Name)).Select(g => $"# {string.Join(", ", g)}\n{g.Key}")
        );

    private async Task RunAsync()
    {
        if (_busy)
        {
            return;
        }

        (_busy, _failures, _inputError) = (true, [], null);
        var input = IsRemoval && _input is not null ? ShownNames.Current.InInventory(_input) : _input;
        var failures = new ConcurrentQueue<string>();
        try
        {
            var options = new ParallelOptions { MaxDegreeOfParallelism = Width, CancellationToken = Leaving };
            await Parallel.ForEachAsync(Chosen.ToList(), options, async (chosen, cancellationToken) =>
                await ChangeAsync(chosen.Host, chosen.Fix, input, failures, cancellationToken)
            );
        }
        catch (InvalidInputException e)
        {
            (_busy, _inputError) = (false, e.Errors[0].Message.ToString());
            return;
        }
        catch (OperationCanceledException) when (Leaving.IsCancellationRequested)
        {
            return;
        }

        (_busy, _hasRun, _failures) = (false, true, [.. failures]);
        if (_failures.Count == 0)
        {
            Dialog.Close();
        }
    }

    private async Task ChangeAsync(
        HostToFix host,
        HostFix? fix,
        string? input,
        ConcurrentQueue<string> failures,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await (
                fix is not null
                    ? Fixes.FixAsync(host.Id, Check.Key, fix.Script, input, cancellationToken)
                    : Fixes.UndoAsync(host.Id, Check.Key, cancellationToken)
            );
        }
        catch (Exception e) when (e is HostException or RefusedException)
        {
            failures.Enqueue(e.Reason.ToString());
        }
    }

    // After a failure, other hosts have changed, and are checked again.
    private void Close()
    {
        if (_hasRun)
        {
            Dialog.Close();
        }
        else
        {
            Dialog.Cancel();
        }
    }
}
