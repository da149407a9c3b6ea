using AngleSharp.Dom;
using Bunit;

namespace ClusterPanel.Web.Tests;

/// <summary>
/// Hides bUnit's methods of these names. While a page refreshes, those only queue the event, so a test would look before it has happened.
/// </summary>
internal static class PageEvents
{
    public static void Click(this IElement element) => Raise(element, () => EventHandlerDispatchExtensions.Click(element));

    public static void Change<T>(this IElement element, T value) =>
        Raise(element, () => EventHandlerDispatchExtensions.Change(element, value));

    public static void Input<T>(this IElement element, T value) =>
        Raise(element, () => EventHandlerDispatchExtensions.Input(element, value));

    // Not until the handler ends: it can wait for a dialog that the test answers next.
    private static void Raise(IElement element, Action raise) =>
        element.Owner!.Context.GetService<BunitContext>()!.Renderer.Dispatcher.InvokeAsync(raise).GetAwaiter().GetResult();
}
