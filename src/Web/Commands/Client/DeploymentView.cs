using ClusterPanel.Web.Api.Contracts;
using Spectre.Console;

namespace ClusterPanel.Web.Commands;

/// <summary>Shows a deployment until it ends: a row for each host on a terminal, and lines of the log in a pipe.</summary>
internal sealed class DeploymentView(PanelClient api, bool withOutput)
{
    private const int BarWidth = 20;

    /// <exception cref="CommandException">It has not succeeded.</exception>
    public async Task FollowAsync(Guid id)
    {
        await ShowAsync(id);
        await ReportAsync(id);
    }

    /// <summary>Follows a deployment, whatever its outcome.</summary>
    public Task ShowAsync(Guid id) => Terminal.IsLive && !withOutput ? DrawAsync(id) : PrintLogAsync(id, follows: true);

    public async Task PrintLogAsync(Guid id, bool follows, string? host = null)
    {
        var filter = host is null ? "" : $"&host={Uri.EscapeDataString(host)}";
        var after = 0L;
        while (true)
        {
            var part = await api.WatchAsync<LogAnswer>($"/deployments/{id}/logs?after={after}{filter}");
            foreach (var line in part.Lines.Where(l => withOutput || l.Stream == LineSource.Panel))
            {
                Terminal.Print($"{line.Time.ToLocalTime():HH:mm:ss} {(line.Host == "" ? "" : $"{line.Host}: ")}{line.Text}");
            }

            after = part.Next;
            if (part.Finished || (part.Lines.Count == 0 && !follows))
            {
                return;
            }

            await (part.Lines.Count < 100 && follows ? api.PauseAsync() : Task.CompletedTask);
        }
    }

    /// <exception cref="CommandException">It has not succeeded.</exception>
    public async Task ReportAsync(Guid id)
    {
        var ended = await api.WatchAsync<DeploymentAnswer>($"/deployments/{id}");
        if (ended.Status == DeploymentStatus.Succeeded)
        {
            Terminal.Print($"Succeeded after {(ended.EndedAt - ended.StartedAt)?.TotalSeconds:0} s.", "green");
            if (ended.Reason is { } exception)
            {
                Terminal.Print($"Warning: {exception}", "yellow");
            }

            return;
        }

        foreach (var cell in (await CellsAsync(id)).Where(c => c is { Status: StepStatus.Failed, Failure: not null }))
        {
            Terminal.Say(string.Join("\n    ", cell.Failure!.LastLines.Prepend($"{cell.Host}, {cell.Stage}: {cell.Error}")));
        }

        var details = api.Temporary is null ? $"{api.Url}/deployments/{id}" : $"clusterpanel logs {id}";
        throw new CommandException(
            $"{ended.Reason}\nDetails: {details}\nTo continue: clusterpanel resume --cluster {ended.Cluster}",
            CommandException.Failed
        );
    }

    private Task<List<CellAnswer>> CellsAsync(Guid id) => api.WatchAsync<List<CellAnswer>>($"/deployments/{id}/stages");

    private async Task DrawAsync(Guid id)
    {
        var titles = (await api.WatchAsync<PlanAnswer>($"/deployments/{id}/plan")).Stages.ToDictionary(s => s.Key, s => s.Title);
        await AnsiConsole
            .Live(new Grid())
            .Cropping(VerticalOverflowCropping.Bottom)
            .StartAsync(async live =>
            {
                var ended = false;
                while (!ended)
                {
                    await api.PauseAsync();
                    ended = (await api.WatchAsync<DeploymentAnswer>($"/deployments/{id}")).Finished;
                    live.UpdateTarget(Rows(await CellsAsync(id), titles));
                }
            });
    }

    private static Grid Rows(List<CellAnswer> cells, Dictionary<string, string> titles)
    {
        var grid = new Grid().AddColumns(
            new GridColumn().NoWrap(),
            new GridColumn().NoWrap(),
            new GridColumn().RightAligned().NoWrap(),
            new GridColumn()
        );
        var hosts = cells
            .GroupBy(c => c.Host)
            .Select(own => (Own: own, Now: own.FirstOrDefault(c => c.Status is StepStatus.Failed or StepStatus.Running)))
            .ToList();

        // If not all fit, those that work come first.
        foreach (var (own, now) in hosts.OrderBy(h => hosts.Count >= AnsiConsole.Profile.Height && h.Now is null))
        {
            var (done, all) = (own.Count(c => c.Status is StepStatus.Succeeded or StepStatus.Skipped), own.Count());
            var (color, text) =
                now?.Status == StepStatus.Failed ? ("red", $"Failed: {titles[now.Stage]}")
                : now is not null ? ("blue", titles[now.Stage])
                : done == all ? ("green", "Done")
                : ("grey", "Waiting");
            var bar = new string('█', BarWidth * done / all).PadRight(BarWidth, '░');
            grid.AddRow(
                new Text(Terminal.Plain(own.Key)),
                new Text(bar, Style.Parse(color)),
                new Text($"{done}/{all}"),
                new Text(Terminal.Plain(text))
            );
        }

        return grid;
    }
}
