using ClusterPanel.Core;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>The values of <see cref="StartFields"/>.</summary>
public sealed class StartForm
{
    /// <summary>True if the deployment waits for a maintenance window.</summary>
    public bool HasWindow { get; set; }

    /// <summary>The days on which the window opens.</summary>
    public HashSet<DayOfWeek> Days { get; } = [DayOfWeek.Saturday, DayOfWeek.Sunday];

    /// <summary>When it opens.</summary>
    public string? From { get; set; } = "22:00";

    /// <summary>When it closes.</summary>
    public string? To { get; set; } = "04:00";

    /// <summary>The time zone of both.</summary>
    public string? TimeZone { get; set; } = ReaderZone.ScheduleName;

    /// <summary>True if another user must approve the deployment.</summary>
    public bool NeedsApproval { get; set; }

    /// <summary>Why the window is invalid, or null.</summary>
    public string? Error { get; private set; }

    /// <summary>Reads the form. False if the window is invalid.</summary>
    /// <param name="start">What the deployment waits for, or null to start at once.</param>
    public bool TryRead(out DeploymentStart? start)
    {
        (start, Error) = (null, null);
        try
        {
            var window = HasWindow ? MaintenanceWindow.Parse([.. Days.Order()], From, To, TimeZone?.Trim()) : null;
            start = window is null && !NeedsApproval ? null : new DeploymentStart(window, NeedsApproval);
            return true;
        }
        catch (InvalidInputException e)
        {
            Error = e.Reason.ToString();
            return false;
        }
    }
}
