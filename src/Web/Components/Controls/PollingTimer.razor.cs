using ClusterPanel.Core.Access;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Controls;

public sealed partial class PollingTimer
{
    private static readonly TimeSpan WarnAfter = TimeSpan.FromSeconds(5);
    private bool _failing;

    [Inject]
    public required TimeProvider Time { get; init; }

    [Inject]
    public required ILogger<PollingTimer> Logger { get; init; }

    [Parameter, EditorRequired]
    public TimeSpan Interval { get; set; }

    [Parameter, EditorRequired]
    public EventCallback OnTick { get; set; }

    protected override void OnInitialized() => _ = RunAsync(Leaving);

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var timer = new PeriodicTimer(Interval, Time);
            while (await timer.WaitForNextTickAsync(cancellationToken))
            {
                await InvokeAsync(() => TickAsync(cancellationToken));
            }
        }
        catch (OperationCanceledException)
        {
            // The page was closed, maybe in the middle of a tick.
        }
        catch (ObjectDisposedException)
        {
            // The circuit was closed.
        }
        catch (Exception e)
        {
            await DispatchExceptionAsync(e);
        }
    }

    // Stores retry while the database is unavailable, so a tick may take long before it fails.
    private async Task TickAsync(CancellationToken cancellationToken)
    {
        try
        {
            var tick = OnTick.InvokeAsync();
            if (await Task.WhenAny(tick, Task.Delay(WarnAfter, Time, cancellationToken)) != tick)
            {
                SetFailing(true);
            }

            await tick;
            SetFailing(false);
        }
        catch (Exception e) when (e is not (OperationCanceledException or AccessDeniedException or ObjectDisposedException))
        {
            LogFailed(Logger, e);
            SetFailing(true);
        }
    }

    private void SetFailing(bool failing)
    {
        if (_failing != failing)
        {
            _failing = failing;
            StateHasChanged();
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A page could not be refreshed; retrying.")]
    private static partial void LogFailed(ILogger logger, Exception e);
}
