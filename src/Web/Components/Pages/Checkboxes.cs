using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages;

internal static class Checkboxes
{
    /// <summary>Adds or removes an item, as its checkbox says. It does not toggle, because a change can arrive twice.</summary>
    public static void Choose<TItem>(this ISet<TItem> chosen, TItem item, ChangeEventArgs checkbox) =>
        _ = checkbox.Value is true ? chosen.Add(item) : chosen.Remove(item);
}
