using ClusterPanel.Core.Changes;
using MudBlazor;

namespace ClusterPanel.Web.Components.Controls;

/// <summary>Dialogs that several pages open.</summary>
internal static class Dialogs
{
    public static readonly DialogOptions Wide = new() { MaxWidth = MaxWidth.Large, FullWidth = true };

    /// <summary>Runs an action after the user has confirmed it. Returns true if it was done.</summary>
    public static async Task<bool> ConfirmAsync(
        this IDialogService dialogs,
        string title,
        string action,
        Func<Task> @do,
        string? name,
        params string[] lines
    )
    {
        var parameters = new DialogParameters<ConfirmDialog>
        {
            { d => d.Lines, lines },
            { d => d.Action, action },
            { d => d.Name, name },
            { d => d.Do, @do },
        };
        var dialog = await dialogs.ShowAsync<ConfirmDialog>(title, parameters);
        return await dialog.Result is { Canceled: false };
    }

    /// <summary>Asks before a removal. Shows a refusal at once, and has the name typed if the user must accept a loss.</summary>
    /// <param name="remove">Gets true if the user has accepted a loss.</param>
    public static async Task ConfirmRemovalAsync(
        this IDialogService dialogs,
        string name,
        string action,
        Dependents dependents,
        Func<bool, Task> remove,
        string effect
    )
    {
        var parameters = new DialogParameters<ConfirmDialog> { { d => d.Action, action } };
        if (dependents.Refusal is { } refusal)
        {
            parameters.Add(d => d.Refusal, refusal.ToString());
        }
        else
        {
            var loss = dependents.Loss?.ToString();
            parameters.Add<IReadOnlyList<string>>(d => d.Lines, loss is null ? [effect] : [loss, effect]);
            parameters.Add(d => d.Name, loss is null ? null : name);
            parameters.Add<Func<Task>>(d => d.Do, () => remove(loss is not null));
        }

        await (await dialogs.ShowAsync<ConfirmDialog>(T("Remove {0}?", name), parameters)).Result;
    }
}
